# Makes a standby the only member after the quorum is lost. Records that it lacks are lost, and the instruments are halted.
- name: Survey the hosts
  ansible.builtin.import_playbook: survey.yml

- name: Promote a standby
  hosts: eb_reached:&everbook
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - name: Promote a standby
      ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: promote}

- name: Report what was skipped
  ansible.builtin.import_playbook: report.yml
