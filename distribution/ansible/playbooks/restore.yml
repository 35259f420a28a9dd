# Restores the exchange from its backup onto hosts without data. Later records are lost, and the instruments are halted. If it is
# interrupted, run it again.
- name: Survey the hosts
  ansible.builtin.import_playbook: survey.yml

- name: Restore the exchange
  hosts: eb_reached:&everbook
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - name: Restore the exchange
      ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: restore}

- name: Restore the members and the services
  ansible.builtin.import_playbook: replace.yml
  when: not ansible_check_mode
