# Each release has its own directory, so unpacking one does not disturb the running processes.
- name: Install the missing packages
  ansible.builtin.apt:
    name: "{{ eb_host.missing | map('extract', eb_packages) | list }}"
    install_recommends: false
    update_cache: true
  when: eb_host.missing | length > 0

- name: Install the release
  when: not eb_host.installed and inventory_hostname in groups.everbook
  block:
    - name: Create the release's directory
      ansible.builtin.file:
        path: "{{ eb_release }}/plugins"
        state: directory
        mode: "755"

    - name: Unpack the tarball
      ansible.builtin.unarchive:
        src: "{{ [inventory_dir, everbook_tarball] | path_join }}"
        dest: "{{ eb_release }}"
        extra_opts: [--strip-components=1, --no-same-owner]

    - name: Copy the plug-ins
      ansible.builtin.copy:
        src: "{{ [inventory_dir, item] | path_join }}"
        dest: "{{ eb_release }}/plugins/"
        mode: "644"
      loop: "{{ everbook_plugins }}"

    - name: Complete the release
      ansible.builtin.shell: "{{ 'bin/everbook classes && ' if everbook_classes | bool }}sync -f . && touch .complete"
      args:
        chdir: "{{ eb_release }}"
