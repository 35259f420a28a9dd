# Finds out what is installed and what runs, and changes nothing. The hosts that respond form the group eb_reached. Every other
# host is skipped, whether it is down or outside --limit.
- name: Inspect the hosts
  hosts: "{{ groups.everbook | default([]) + groups.retired | default([]) or 'everbook' }}"
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - name: Inspect the host
      ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: inspect}

- name: Survey the exchange
  hosts: eb_reached
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - name: Survey the exchange
      ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: survey}
