# The services have a file of their own, so that a new gateway does not restart the sites.
- name: Tell the console of the gateways and the history writer
  ansible.builtin.template:
    src: console.j2
    dest: /etc/default/everbook-console
    mode: "600"

- name: Add that file to the unit
  ansible.builtin.blockinfile:
    path: /etc/systemd/system/everbook-console@.service.d/services.conf
    create: true
    mode: "644"
    block: |
      [Service]
      EnvironmentFile=/etc/default/everbook-console

- name: Run the console
  ansible.builtin.import_tasks: service.yml
  vars:
    unit: everbook-console@{{ inventory_hostname }}
    reads: "{{ eb_config }} /etc/default/everbook-console"
    health: "{{ everbook_console_listen }}/health/live"
