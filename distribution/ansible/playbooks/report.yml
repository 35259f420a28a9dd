# Ends every playbook.
- name: Report what was skipped
  hosts: eb_reached
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - name: Report what was skipped
      ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: report}
