# Makes the members and standbys of the exchange match the inventory. If it is interrupted, run it again.
- name: Survey the hosts
  ansible.builtin.import_playbook: survey.yml

- name: Replace sites
  hosts: eb_reached
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - name: Replace sites
      ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: replace}

- name: Deploy the rest
  ansible.builtin.import_playbook: deploy.yml
