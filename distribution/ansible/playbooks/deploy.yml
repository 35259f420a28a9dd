# Makes the hosts match the inventory. Running sites and gateways are restarted one at a time, and only if they have changed.
- name: Install Everbook and start the sites
  hosts: everbook
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: survey}
    - name: Check that the inventory has the exchange's sites
      ansible.builtin.assert:
        quiet: true
        that: eb_new_members + eb_new_standbys + eb_leaving == []
        fail_msg: >-
          The exchange has the members {{ eb_listed_members }} and the standbys {{ eb_listed_standbys }}.
          To change them, run everbook.exchange.replace.
      run_once: true
    - ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: prepare}
    - ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: wait}
      when: inventory_hostname == eb_operator

- name: Update the running sites
  hosts: everbook
  serial: 1
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: restart}
      when: eb_host.running

- name: Apply the keys and the venue file
  hosts: everbook
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: keys}

- name: Run the other services
  hosts: everbook
  serial: 1
  any_errors_fatal: true
  gather_facts: false
  become: true
  environment: "{{ everbook_environment | default({}) }}"
  tasks:
    - ansible.builtin.import_role: {name: everbook.exchange.host, tasks_from: services}
