# Moves a healthy exchange to the release in everbook_tarball. With the former tarball, it rolls back.
- name: Check the exchange before the upgrade
  hosts: members[0]
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: wait}

- ansible.builtin.import_playbook: deploy.yml

- name: Finish the upgrade
  hosts: members[0]
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: commit}
      when: everbook_commit | bool
