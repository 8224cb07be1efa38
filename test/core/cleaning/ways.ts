import { BACKSPACE, LEFT, RIGHT, UP, type Learner } from './learner.ts';

/** Enters a password, with whatever typos the test likes. */
export type Typist = (learner: Learner, password: string) => unknown;
/** Uses a password. `n` makes names unique. */
export type Way = (learner: Learner, password: string, type: Typist, n: number) => unknown;

const split = (password: string): [string, string] => {
	const all = [...password];
	return [all.slice(0, -3).join(''), all.slice(-3).join('')];
};

/** Those that also work at a password prompt, which has no arrow keys. */
export const PROMPT_TYPISTS: Record<string, Typist> = {
	'key by key': (learner, password) => learner.type(password),
	pasted: (learner, password) => learner.send(password).wait(80),
	'with a typo': (learner, password) => learner.type(split(password).join(`Q7${BACKSPACE}${BACKSPACE}`)),
	'erased and typed again': (learner, password) =>
		learner.type(password + BACKSPACE.repeat([...password].length) + password)
};

export const TYPISTS: Record<string, Typist> = {
	...PROMPT_TYPISTS,
	'out of order': (learner, password) => {
		const [start, end] = split(password);
		learner.type(end + LEFT.repeat(3) + start + RIGHT.repeat(3));
	},
	'in a bracketed paste': (learner, password) => learner.send(`\x1b[200~${password}\x1b[201~`).wait(80)
};

/** Returns a way that types a command with the password in place of `§`. */
const command =
	(line: string): Way =>
	(learner, password, type, n) => {
		const [before, after] = line.replaceAll('№', String(n)).split('§') as [string, string];
		type(learner.type(before), password);
		learner.enter(after);
	};

/** Returns a way that answers a command's prompt. */
const prompt =
	(line: string, after = ''): Way =>
	(learner, password, type, n) => {
		type(learner.enter(line.replaceAll('№', String(n))), password);
		learner.enter().type(after).wait(500);
	};

export const PROMPT_WAYS: Record<string, Way> = {
	'docker login': prompt('docker login -u ada'),
	'read -s': prompt('read -s ANSWER'),
	'read, into a variable that says so': prompt('read DB_PASSWORD'),
	'a secret from the keyboard': prompt('docker secret create typed№ -', '\x04'),
	'a prompt that is cancelled': (learner, password, type) => {
		type(learner.enter('read -s ANSWER'), password);
		learner.type('\x03').wait(500);
	},
	'a prompt on another machine': (learner, password, type) => {
		type(learner.enter('ssh wrk1').enter('read -s ANSWER'), password);
		learner.enter().enter('exit');
	},
	'typed ahead of the prompt': (learner, password, type) => {
		type(learner.enter('sleep 9; read -s ANSWER', 100), password);
		learner.enter('', 9000);
	},
	'a file from the keyboard': (learner, password, type, n) => {
		type(learner.enter(`cat > typed${n}.env`).type('API_TOKEN='), password);
		learner.enter().type('\x04').wait(500);
	}
};

export const WAYS: Record<string, Way> = {
	'a secret from printf': command("printf %s '§' | docker secret create printed№ -"),
	'a secret from a here-string': command("docker secret create given№ - <<< '§'"),
	'a secret on a worker': command("echo '§' | ssh wrk1 docker secret create refused№ -"),
	'a variable of a service': command("docker service create -d --name web№ --replicas 0 -e 'DB_PASSWORD=§' nginx"),
	'a command with a wrong option': command("docker service create --nmae web -e MYSQL_PWD='§' nginx"),
	'a misspelled program': command("dokcer login -u ada -p '§'"),
	'an option': command("docker login -u ada --password='§'"),
	'a client': command("mysql -uroot -p'§'"),
	'curl -u': command("curl -m 1 -u 'ada:§' mgr1:81"),
	htpasswd: command("htpasswd -nb ada '§'"),
	'an exported variable': command("export API_KEY='§'"),
	'a variable with another name': command('X=\'§\'; docker login -u ada -p "$X"'),
	'a file that becomes a secret': command("echo '§' > made№.txt; docker secret create made№ made№.txt"),
	'a continued line': command("docker run --rm \\\r -e SECRET_KEY='§' \\\r --nmae x alpine"),
	'a here-document': command("cat > app№.yaml <<'EOF'\rdb:\r  password: '§'\rEOF"),
	SQL: command('echo "CREATE USER ada IDENTIFIED BY \'"\'§\'"\';" | docker secret create sql№ -'),
	'a line that is cancelled': (learner, password, type) => {
		type(learner.type("docker login -u ada -p '"), password);
		learner.type('\x03');
	},
	'a line that is cleared': (learner, password, type) => {
		type(learner.type("export TOKEN='"), password);
		learner.type('\x15');
	},
	'a command that is completed from the history': (learner, password, type, n) => {
		command("echo '§'")(learner, password, type, n);
		learner.enter(`${UP} | docker secret create recalled${n} -`);
	},
	'a password that is corrected in the history': (learner, password, type, n) => {
		const [start, end] = split(password);
		command("docker login -u ada -p '§'")(learner, `${start}zq`, type, n);
		learner.enter(`${UP}${BACKSPACE.repeat(3)}${end}'`);
	},
	'a password that is cut and pasted': (learner, password, type, n) => {
		type(learner.type("'"), password);
		learner.enter(`'\x15echo \x19 | docker secret create yanked${n} -`);
	},
	'the wrong place, and then the right one': (learner, password, type, n) => {
		command("'§'")(learner, password, type, n);
		command("export DB_PASS='§'")(learner, password, type, n);
	},
	'a machine without power': (learner, password, type, n) => {
		learner.world.fault('power off wrk1');
		learner.wait(10).machine = 'wrk1';
		command("export TOKEN='§'")(learner, password, type, n);
		learner.world.fault('power on wrk1');
		learner.wait(1000).machine = 'mgr1';
	},
	nano: (learner, password, type, n) => {
		type(learner.enter(`nano edited${n}.env`).type("GREETING=hello\rDB_PASSWORD='"), password);
		learner.type("'\x0f").enter().type('\x18').wait(500);
	},
	"the page's editor": (learner, password, _, n) =>
		learner.write(`stack${n}.yaml`, `services:\n  db:\n    environment:\n      POSTGRES_PASSWORD: '${password}'\n`),
	"a line that's deleted in the editor": (learner, password, _, n) =>
		learner.write(`old${n}.env`, `A=1\nTOKEN='${password}'\n`).save(`old${n}.env`, 'A=1\n'),
	'a brought file': (learner, password, _, n) =>
		learner.save(`brought${n}/../real${n}.env`, `STRIPE_LIVE='${password}'\n`),
	"a brought file that can't be parsed": (learner, password, _, n) =>
		learner.save(`app${n}.py`, `connect("ada", "${password}")\n`),
	'a comment in a brought file': (learner, password, _, n) =>
		learner.save(`real${n}.yaml`, `# we used ${password} until May\nservices:\n  web:\n    image: nginx\n`),
	'a login in the Browser': (learner, password) =>
		learner.browse(`http://ada:${password.replace(/[%@/?#]/g, encodeURIComponent)}@mgr1:81/`),
	'a form in the Browser': (learner, password) =>
		learner.browse('http://mgr1:81/', String(new URLSearchParams({ log: 'ada', pwd: password }))),
	'a login in an address': (learner, password, _, n) =>
		learner.enter(
			`docker service create -d --name app${n} --replicas 0 -e 'URL=postgres://ada:${encodeURIComponent(password)}@db/shop' nginx`
		),
	'a script': (learner, password) => {
		learner.world.run('mgr1', `docker login -u ada -p '${password}'`, () => {});
		learner.world.run('mgr1', 'read -s ANSWER', () => {}, [password]);
		learner.wait(4000);
	}
};
