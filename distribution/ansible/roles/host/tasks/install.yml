# Each release has its own directory, so unpacking one does not disturb the running processes.
- name: Install the missing packages
  ansible.builtin.shell: |
    set -e
    export DEBIAN_FRONTEND=noninteractive
    apt-get -q update
    apt-get -q satisfy -y --no-install-recommends -o DPkg::Lock::Timeout=300 {{ packages }}
  vars:
    packages: "{{ eb_host.missing | map('extract', eb_packages) | map('quote') | join(' ') }}"
  when: eb_host.missing | length > 0
  changed_when: true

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
      ansible.builtin.shell: "{{ 'bin/everbook classes && ' if everbook_classes | bool else '' }}sync -f . && touch .complete"
      args:
        creates: .complete
        chdir: "{{ eb_release }}"
