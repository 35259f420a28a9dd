# Adds the sites that are new in the inventory, and removes those that have left it. If it is interrupted, run it again.
- name: Replace sites
  hosts: "{{ groups.everbook + groups.retired | default([]) }}"
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: survey}
    - ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: replace}

- ansible.builtin.import_playbook: deploy.yml
