# Kills the leader of a healthy exchange, and tests the promotion of each standby. Trading pauses for one failover.
- name: Survey the hosts
  ansible.builtin.import_playbook: survey.yml

- name: Run a failover drill
  hosts: eb_reached:&everbook
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - name: Run a failover drill
      ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: drill}

- name: Report what was skipped
  ansible.builtin.import_playbook: report.yml
