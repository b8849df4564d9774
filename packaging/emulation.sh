# For `source`. Lets the kernel run ARM64 binaries in QEMU, until the calling shell exits. With
# systemd, Debian's package qemu-user-static has already done that.
emulate_arm64() {
  local handlers=/proc/sys/fs/binfmt_misc
  mountpoint -q $handlers || mount -t binfmt_misc binfmt_misc $handlers
  [[ ! -e $handlers/qemu-aarch64 ]] || return 0
  grep '^:' /usr/lib/binfmt.d/qemu-aarch64.conf >$handlers/register
  trap 'echo -1 >/proc/sys/fs/binfmt_misc/qemu-aarch64' EXIT
}
