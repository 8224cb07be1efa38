/** A placeholder for the GPG key that signs Docker's packages. */
export const DOCKER_KEY = `-----BEGIN PGP PUBLIC KEY BLOCK-----

Swarmlab's stand-in for the key of Docker's packages
-----END PGP PUBLIC KEY BLOCK-----
`;

const INSTALL_SCRIPT = `#!/bin/sh
# Swarmlab's short version of Docker's installation script.
set -e
while [ $# -gt 0 ]; do
	case $1 in
	--dry-run) DRY_RUN=1 ;;
	--version) VERSION=$2; shift ;;
	--*) echo "swarmlab does not simulate $1" >&2 ;;
	esac
	shift
done
run() {
	if [ -n "$DRY_RUN" ]; then echo "$1"; else echo "+ sh -c $1" >&2; sh -c "$1"; fi
}
echo '# Executing docker install script'
if command -v docker >/dev/null; then
	echo 'Warning: the "docker" command appears to already exist on this system.' >&2
	echo 'You may press Ctrl+C now to abort this script.' >&2
	run 'sleep 20'
fi
url=https://download.docker.com/linux/$(lsb_release -is | tr A-Z a-z)
key=/etc/apt/keyrings/docker.asc
pin=\${VERSION:+=5:\${VERSION#v}*}
run 'install -m 0755 -d /etc/apt/keyrings'
run "curl -fsSL $url/gpg -o $key"
run "echo 'deb [signed-by=$key] $url $(lsb_release -cs) stable' > /etc/apt/sources.list.d/docker.list"
run 'apt-get -qq update >/dev/null'
run "apt-get -y -qq install docker-ce$pin docker-ce-cli$pin containerd.io docker-compose-plugin docker-buildx-plugin >/dev/null"
run 'docker version'
`;

/**
 * Returns Docker's installation script or signing key, or undefined for any other URL.
 * @param address the URL without its scheme
 */
export function dockerDownload(address: string): string | undefined {
	if (address === 'get.docker.com/') return INSTALL_SCRIPT;
	return /^(download\.docker\.com|.+\/docker-ce)\/linux\/\w+\/gpg$/.test(address) ? DOCKER_KEY : undefined;
}
