# Sets `version` to that of the packages. It contains the time of the commit, so that apt and dnf
# install a newer build over an older one. `plain_version` is that of config/version.hpp.
# For `source`, in the root of the repository.
plain_version=$(sed -n 's/^#define NACRE_VERSION "\(.*\)"/\1/p' config/version.hpp)
version=${plain_version//-/\~} # 0.2.0~dev is before 0.2.0
if [[ -e .git ]]; then
  SOURCE_DATE_EPOCH=$(git log -1 --format=%ct) # makes the packages reproducible
  export SOURCE_DATE_EPOCH
  version+=+$(date -u -d "@$SOURCE_DATE_EPOCH" +%Y%m%d%H%M%S)
fi
