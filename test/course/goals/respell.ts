import { dump, load } from 'js-yaml';
import { respelled } from '../../../src/cli/lessons/curious/respell.ts';

/** Rules that rewrite a command into an equivalent one. Every matching rule is applied. */
const RULES: readonly [RegExp, string][] = [
	[/ && sleep \d+$|^sleep \d+; | --detach=false| --raw| --pretty/g, ''],
	[/service scale (\w+)=(\d+)/, 'service update --replicas $2 $1'],
	[/stack services shop/, 'service list'],
	[/(service|stack) ps (\S+)/, '$1 ps --no-trunc $2'],
	[/^docker swarm init$/, 'sudo docker swarm init'],
	[/docker exec (.*) rm/, 'docker exec $1 rm -f'],
	[/(--name \S+) -p (\d+):(\d+)/, '$1 -p published=$2,target=$3'],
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

export const rephrased = (command: string): string =>
	respelled(RULES.reduce((text, [pattern, replacement]) => text.replace(pattern, replacement), command));

/** Reformats a stack file with different indentation and quotes, and in block style. */
export const reformatted = (yaml: string): string => dump(load(yaml), { indent: 4, lineWidth: -1 });
