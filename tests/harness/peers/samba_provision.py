"""Creates the domain that the smb.conf of the argument describes. Needs Samba's modules, so it runs as a program.

`samba-tool domain provision` does the same, but also sets owners of the file shares, which only root can do."""

import logging
import sys

from samba.auth import system_session
from samba.dsdb import DS_DOMAIN_FUNCTION_2008_R2
from samba.provision import provision

provision(logging.getLogger(), system_session(), smbconf=sys.argv[1], serverrole="dc", dns_backend="SAMBA_INTERNAL",
          dom_for_fun_level=DS_DOMAIN_FUNCTION_2008_R2, skip_sysvolacl=True)
