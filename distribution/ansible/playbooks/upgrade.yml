# Moves a healthy exchange to the release in everbook_tarball. With the former tarball, it rolls back.
- name: Survey the hosts
  ansible.builtin.import_playbook: survey.yml

- name: Check the exchange before the upgrade
  hosts: eb_reached:&everbook
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - name: Wait for the sites
      ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: wait}
      when: inventory_hostname == eb_operator

- name: Deploy the release
  ansible.builtin.import_playbook: deploy.yml

- name: Finish the upgrade
  hosts: eb_reached:&everbook
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - name: Commit the upgrade
      ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: commit}
      when: everbook_commit | bool and inventory_hostname == eb_operator
