# Installs and configures whatever does not run yet. Running sites and services are left to update.yml and services.yml.
- name: Install the packages and the release
  ansible.builtin.import_tasks: install.yml

- name: Activate the release on a host without a running site
  ansible.builtin.include_tasks: activate.yml
  when: not eb_host.running and inventory_hostname in groups.everbook

- name: Create the missing sites
  ansible.builtin.include_tasks: init.yml
  when: eb_configured | length < eb_reached_sites | length

- name: Configure the sites that do not run
  ansible.builtin.include_tasks: settings.yml
  when: eb_is_site and not eb_host.running

- name: Connect the hosts
  ansible.builtin.import_tasks: tunnel.yml
