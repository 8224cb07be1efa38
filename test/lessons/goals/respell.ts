import { dump, load } from 'js-yaml';

/** Other ways to write the same command. Every rule that fits is applied. */
const RULES: readonly [RegExp, string][] = [
	[/ && sleep \d+$|^sleep \d+; | --detach=false| --raw| --pretty/g, ''],
	[/--context live/, '-c live'],
	[/deploy (.*)-c (\S+) (\w+)$/, 'deploy $3 $1--compose-file=./$2'],
	[/(--availability|--label-add) (\S+) (\S+)$/, '$3 $1=$2'],
	[/update --force (\S+)/, 'update $1 --force'],
	[/service scale (\w+)=(\d+)/, 'service update --replicas $2 $1'],
	[/stack services shop/, 'service list'],
	[/service ps (\S+)/, 'service ps --no-trunc $1'],
	[/node ls/, 'node list'],
	[/stack rm/, 'stack remove'],
	[/^docker swarm init$/, 'sudo docker swarm init'],
	[/docker exec (.*) rm/, 'docker container exec $1 rm -f'],
	[/--name (\S+) -p (\d+):(\d+)/, '--publish published=$2,target=$3 --name=$1'],
	[/--advertise-addr (\S+) (.*)/, '$2 --advertise-addr=$1'],
	[/compose build --push/, 'compose build && docker compose push'],
	[/^docker compose (\w+)$/, 'docker compose $1 web'],
	[/^echo (\w+) \| (.*) -$/, 'printf $1 > /tmp/word && $2 /tmp/word'],
	[/^sh /, 'bash ./'],
	[/(^|TAG=\w+ )\.\/(\w+\.sh)/, '$1bash $2'],
	[/^scp (.*):(\/srv)\/$/, 'scp $1:$2'],
	[/^scp (\S+) (\S+) (\w+):$/, 'scp $2 $3:/root/ && scp $1 $3:/root/'],
	[/^curl (?:-s )?(\S+)$/, 'curl -i "$1"'],
	[/^nc -zv -w 2/, 'nc -w1 -z'],
	[/^ping .* -s (\d+) srv3/, 'ping -s$1 -Mdo -c 2 10.0.0.13'],
	[/-i eth0 -p tcp/, '-p tcp -i eth0'],
	[/apt-get/g, 'apt']
];

export const respelled = (command: string): string =>
	RULES.reduce((text, [pattern, replacement]) => text.replace(pattern, replacement), command);

/** The same stack file with other indentation and quotes, and without brackets. */
export const reformatted = (yaml: string): string => dump(load(yaml), { indent: 4, lineWidth: -1 });
