import { expect, it } from 'vitest';
import { changesNothing, onlyTalksToDocker } from '../../../src/core/lesson/script/command-effects.ts';

const linesOf = (text: string): string[] => text.trim().split(/\n\s*/);

it('tells looks from changes, whatever their objects are called', () => {
	const looks = linesOf(`
		docker service ps --no-trunc web | grep -v Shutdown
		sudo docker -H :2375 container list 2>&1
		docker inspect $(docker ps -q) > /dev/null
		docker compose -f a.yaml ps
		for i in $(seq 3); do curl -so /dev/null -w '%{http_code}' web; done
		wget -qO- web | sed -n 1p | sort | uniq -c
		timeout 5 tcpdump -ni eth0
		systemctl --no-pager status docker
		ip a s
		ip -br -c addr
		tar -ztf f; tar --list -f f; tar tvf f
		docker compose images; docker compose -p a top
		docker plugin ls; docker manifest inspect nginx
		iptables-save -t nat; iptables -t nat -nvL DOCKER --line-numbers
		find /srv -name '*.db'; diff a b; hostname -I
		curl -4sI -X GET -H 'Host: -o' web
		nc -zvw 1 db 5432
		sed -E 's/(w)e/\\\\1/g; /web/d' a
		docker service create --help
		ip -d link show eth0`);
	const changes = linesOf(`
		docker restart stats
		docker rm logs
		docker pull images
		docker compose up -d config
		docker service ls -q | xargs docker service rm
		docker service ls && docker service rm web
		docker swarm join-token --rotate worker
		echo "$(docker volume create a)"
		curl -fsS -o page.html web
		curl -fsSLO web/file
		curl -X DELETE web
		curl -d vote=a web
		wget web/file
		cat a >> b
		cat a &> b
		sed -ni p a
		sort -o a a
		awk '{ print > "a" }' b
		journalctl --vacuum-size 1M
		ip route replace default via 10.0.0.1
		ip addr flush eth0
		lsyncd a.conf
		curl -4fsSo page.html 127.0.0.1
		curl -4sd x=1 127.0.0.1
		curl -4X POST web
		curl -s#o f web
		curl --etag-save f web
		curl --trace f web
		curl -w '%output{f}' web
		echo 'SET a 1' | nc -w 1 127.0.0.1 6379
		ip -batch f
		ip link s eth0 down
		ss -K
		iptables -L -Z
		iptables -A INPUT -m comment --comment -L
		iptables-save -f f
		dmesg -Tc
		sort -k2o f f
		uniq 1 2
		less -o f
		sed -n wf a
		sed 's/a/b/w f' a
		sed --in-pl s/a/b/ a
		wget -O- -o log web
		tar -tf a --to-command=sh
		tar -xf tools.tar
		tcpdump -c1 -w f
		systemctl -p status restart docker
		journalctl --setup-keys
		hostname other
		date -s 10:00
		find . -delete
		docker compose config --output f
		docker compose -f ps down
		docker service create --name web nginx --help
		echo 'unclosed`);
	expect(looks.filter((line) => !changesNothing(line))).toEqual([]);
	expect(changes.filter(changesNothing)).toEqual([]);
});

it('knows which lines do the same on any computer with a docker client', () => {
	const anywhere = linesOf(`
		docker swarm leave --force
		echo secret | docker secret create key -
		docker exec $(docker ps -qf name=web) rm -rf /data
		sleep 5; docker service ls -q | head -n 1 | xargs -r docker service rm
		docker stack deploy -c shop/stack.yml shop; docker build -qt web .
		docker run -v /srv:/data --env-file .env web
		for n in a b; do docker node demote $n; done
		id=$(docker ps -q); watch -n 1 docker ps`);
	const onMachine = linesOf(`
		service docker stop; rm -rf /var/lib/docker/swarm
		docker info && reboot
		docker rm $(rm a)
		docker ps -q | xargs rm
		docker info | tee /etc/motd
		docker info > /etc/motd
		docker secret create key - < /etc/shadow
		docker cp web:/etc/hosts /etc/hosts
		docker save -o web.tar web
		docker save -qo f web
		docker image save --output=f web
		docker buildx use x
		docker buildx build --iidfile f .
		docker init
		docker trust key generate a
		docker run --cidfile f web
		docker run --env-file=/etc/environment web
		docker secret create k /etc/ssl/key.pem
		docker config create k ../../a
		docker compose cp web:/a a
		docker compose config -qo f
		sudo docker swarm leave --force
		docker -H unix:///run/docker.sock rm web
		DOCKER_HOST= docker rm web
		export DOCKER_CONTEXT=default
		watch docker ps ';' reboot
		cat /etc/docker/daemon.json
		curl 127.0.0.1:8080
		$program`);
	expect(anywhere.filter((line) => !onlyTalksToDocker(line))).toEqual([]);
	expect(onMachine.filter((line) => onlyTalksToDocker(line))).toEqual([]);
});
