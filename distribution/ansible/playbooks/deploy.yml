# Makes the hosts match the inventory. Running sites and gateways are restarted one at a time, and only if they have changed.
- name: Survey the hosts
  ansible.builtin.import_playbook: survey.yml

- name: Install Everbook and start the sites
  hosts: eb_reached:&everbook
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - name: Install Everbook and start the sites
      ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: deploy}

- name: Update the running sites
  hosts: eb_prepared
  serial: 1
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - name: Update the site
      ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: update}
      when: eb_host.running

- name: Apply the keys and the venue file
  hosts: eb_prepared
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - name: Apply the keys and the venue file
      ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: keys}

- name: Run the other services
  hosts: eb_prepared
  serial: 1
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - name: Run the other services
      ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: services}

- name: Report what was skipped
  ansible.builtin.import_playbook: report.yml
