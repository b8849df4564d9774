# All logic is in the scripts, so that it also runs on a developer's machine.
name: CI

on: push

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container:
      image: mambaorg/micromamba:2-debian12-slim
      options: --user root --privileged --init # tests create network namespaces and mounts
    env:
      CCACHE_DIR: /var/cache/ccache
      CCACHE_MAXSIZE: 2G
    steps:
      # Without git, the checkout would have no history. It belongs to another user than root.
      # A cache is only found if it was saved with the same compression, so zstd comes first.
      - name: Install git
        run: |
          apt-get update
          apt-get install -y --no-install-recommends git ca-certificates zstd
          git config --system safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          fetch-depth: 0 # scripts/lint compares with an earlier commit
          persist-credentials: false
      - name: Install GCC 16, CMake 4.4, Python 3.15 and Node.js 26
        run: packaging/container/install-toolchain g++ cmake python3 node
      # A saved cache never changes, so each run restores the latest one and saves a new one.
      - uses: actions/cache/restore@8b402f58fbc84540c8b491a91e594a4576fec3d7 # v5.0.2
        id: ccache
        with:
          path: ${{ env.CCACHE_DIR }}
          key: ccache-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: ccache-
      - run: .ci/run
      - uses: actions/cache/save@8b402f58fbc84540c8b491a91e594a4576fec3d7 # v5.0.2
        if: always() # the push that repairs a failed test needs the same objects
        with:
          path: ${{ env.CCACHE_DIR }}
          key: ${{ steps.ccache.outputs.cache-primary-key }}

  release:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    permissions:
      contents: write # to create the release
    container:
      image: mambaorg/micromamba:2-debian12-slim
      options: --user root --privileged --init # the images need mounts, and an emulator for ARM64
    steps:
      - name: Install git
        run: |
          apt-get update
          apt-get install -y --no-install-recommends git ca-certificates
          git config --system safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - name: Install CMake 4.4, Python 3.15 and Node.js 26
        run: packaging/container/install-toolchain cmake python3 node
      - run: scripts/release
      - run: packaging/release/publish "$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
