import { expect, test } from 'vitest';
import { isUnneededFailure, planUnneeded } from '../../src/post/play/unneeded.ts';

const lines = (text: string): string[] => text.trim().split(/\n\t*/);

test.each([
	...lines(`
	sudo dnf -y install docker-ce-3:28.2.2-1.el9 containerd.io
	sudo dnf config-manager --add-repo https://download.docker.com/linux/rhel/docker-ce.repo
	yum list docker-ce --showduplicates | sort -r
	yum -y update && yum install -y vim nfs-utils # it's quick
	sudo DEBIAN_FRONTEND=noninteractive apt-get install -y docker-ce=<VERSION>
	sudo apt purge docker* || true
	for pkg in docker.io runc; do sudo apt-get remove $pkg; done
	sudo pacman -Syu docker
	zypper in docker
	brew install --cask multipass
	sudo dpkg -i ./docker-ce_28.2.2_amd64.deb
	curl -fsSL https://get.docker.com -o get-docker.sh && sudo sh get-docker.sh
	sh -c "$(curl -fsSL https://get.docker.com)"
	curl -s https://mirror.example/key | sudo gpg --dearmor -o /etc/apt/keyrings/docker.gpg
	echo "deb [arch=$(dpkg --print-architecture)] URL $(. /etc/os-release && echo "$ID")" | sudo tee /etc/apt/sources.list.d/d.list > /dev/null
	sudo chmod +x /usr/local/bin/docker-compose
	ssh node2 'curl -s https://get.docker.com | sh'
	sudo rm -rf /var/lib/docker
	systemctl disable --now firewalld.service; setenforce 0
	firewall-cmd --permanent --add-port={2377,7946}/tcp && firewall-cmd --reload
	swapoff -a && sed -i '/swap/d' /etc/fstab
	sudo usermod -aG docker $USER && newgrp docker
	sudo -i
	for n in 1 2; do docker-machine create node$n; done
	vagrant up
	echo 'vm.swappiness = 0' >> /etc/sysctl.conf
	iptables-save > /etc/sysconfig/iptables
	iptables -F
	sudo ufw enable
	sed -i 's,dockerd,dockerd --graph=/data,' /lib/systemd/system/docker.service
	docker login -u me registry.example.com`),
	'cat > /etc/sysctl.d/a.conf <<EOF\nvm.swappiness = 0\nEOF',
	'sudo yum remove docker \\\n  docker-client',
	'for n in 1 2\ndo\n  multipass launch -n node$n\ndone'
])('skips %s', (text) => expect(planUnneeded(text)).toEqual({ run: '' }));

test.each(
	lines(`
	dokcer ps
	docker servcie ls
	yum isntall docker-ce
	yum install -y yum-utils dokcer-ce
	apt install docker-cee
	systemctl restart dokcer
	systemctl stpo firewalld
	systemctl stop firewalld docker
	firewall-cmd --relaod
	usermod -aG dokcer me
	crul https://get.docker.com | sh
	docker-machine craete a
	docker login --usernme me
	apt install jq
	systemctl restart docker
	echo '{}' > /etc/docker/daemon.json
	echo "yum install docker; setenforce 0"
	echo 'volumes: [/etc/localtime:/etc/localtime]' > stack.yml
	echo 'RUN curl https://get.docker.com | sh' | tee Dockerfile
	mkdir -p /srv/spring/boot/logs
	docker run centos yum install -y docker
	docker-machine stop node2
	docker login localhost:5000
	rm -rf /var/lib/docker/swarm
	ufw allow 2377/tcp`)
)('runs %s as written', (text) => {
	expect(planUnneeded(text)).toBeUndefined();
	expect(isUnneededFailure(text, 'bash: x: command not found')).toBe(false);
});

test.each<[string, string | undefined, string[]?]>([
	['yum install -y docker && dokcer ps', 'dokcer ps'],
	['mkdir a && setenforce 0 && cd a', 'mkdir a && cd a'],
	['setenforce 0 && echo $((1 + 2)) > a', 'echo $((1 + 2)) > a'],
	['setenforce 0 || exit 1', 'true || exit 1'],
	['apt install -y docker.io nfs-common', 'apt-get install -y nfs-common'],
	['apt install docker-ce', 'systemctl start docker', ['systemctl stop docker']],
	['iptables -F', undefined, ['iptables -A INPUT -j DROP']],
	['ufw allow 4789/udp && ufw enable', undefined, ['ufw allow 2377', 'ufw allow 7946']],
	['ufw enable', undefined, ['docker node ls']]
])('%s becomes %s', (text, run, history = []) => expect(planUnneeded(text, history)?.run).toBe(run));

test('excuses a missing tool, but not an unknown package', () => {
	const fails = (name: string): boolean =>
		isUnneededFailure(`apt update && apt install ${name}`, `swarmlab does not simulate the package ${name}`);
	expect(['htop', 'hotp'].map(fails)).toEqual([true, false]);
});
