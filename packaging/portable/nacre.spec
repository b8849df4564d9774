# The script `pack` defines nacre_version and nacre_preinst, and has put the files into the build root.
Name: nacre
Version: %{nacre_version}
Release: 1
Summary: Service registry and configuration store for Nacos clients
License: No licence has been chosen yet
AutoReqProv: no
Requires(post): /usr/sbin/useradd /usr/sbin/groupadd

%description
nacre speaks the protocols of Nacos, so Nacos' SDKs, Spring Cloud Alibaba and
Dubbo use it unchanged. It runs alone or as a replicated cluster.

%pre -f %{nacre_preinst}

%post
# It prints why it fails. The files are installed in any case.
/usr/share/nacre/set-up-service || exit 0
if [ "$1" = 1 ]; then
  echo "nacre: to start the node, run: sudo systemctl enable --now nacre"
elif [ -d /run/systemd/system ] && systemctl --quiet is-active nacre.service; then
  /usr/share/nacre/restart-service systemctl restart nacre.service
fi
if [ -e /usr/local/bin/nacre ]; then
  echo "nacre: warning: the nacre in /usr/local takes precedence over this package; remove it" >&2
fi

%preun
if [ "$1" = 0 ]; then
  [ ! -d /run/systemd/system ] || systemctl stop nacre.service || true
  systemctl disable nacre.service >/dev/null 2>&1 || true
fi

%postun
if [ "$1" = 0 ]; then
  [ ! -d /run/systemd/system ] || systemctl daemon-reload || true
  echo "nacre: the data stays in /var/lib/nacre, and the configuration in /etc/nacre"
fi

%files
%defattr(-,root,root)
/usr/bin/nacre
/usr/lib/systemd/system/nacre.service
/usr/share/bash-completion/completions/nacre
/usr/share/man/man1/nacre.1.gz
/usr/share/nacre
/usr/share/zsh/site-functions/_nacre
