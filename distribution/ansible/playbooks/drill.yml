# Kills the leader of a healthy exchange, and tests the promotion of each standby. Trading pauses for one failover.
- name: Run a failover drill
  hosts: "{{ groups.members + groups.standbys | default([]) }}"
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: drill}
