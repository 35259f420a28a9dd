# Checks the balance sheet, and returns the halted instruments to trading.
- name: Survey the hosts
  ansible.builtin.import_playbook: survey.yml

- name: Reopen trading
  hosts: eb_reached:&everbook
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - name: Reopen trading
      ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: reopen}

- name: Report what was skipped
  ansible.builtin.import_playbook: report.yml
