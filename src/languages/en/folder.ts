import type { ProjectFolderTexts } from '../../core/lesson/export/folder/texts.ts';

const list = (items: readonly string[]): string => items.map((item) => `- ${item}\n`).join('');

export const folder: ProjectFolderTexts = {
	readme: ({
		title,
		notes,
		servers,
		laptop,
		needsDocker,
		names,
		leftOut,
		toEdit,
		openSteps,
		unused,
		unchecked,
		missing,
		lacksComments,
		privateFiles
	}) => `# ${title}

This folder sets up real servers the way you did in Swarmlab. It has the last version of your files, and the commands that changed something.

${openSteps.length > 0 ? `## This project isn't finished\n\nYou haven't passed these steps yet:\n\n${list(openSteps)}\nThe script only builds what you have so far. That may not work, or may be open to strangers, so only try it on servers that you can do without. The notes below describe the finished project. Download the folder again when you're done.` : ''}

## What you need

${list([
	`Fresh Debian servers with the host names ${servers.join(', ')}${needsDocker ? ', with Docker installed, and not in a swarm yet' : ''}. They need a private network.`,
	"SSH access as root, with a key. If your commands use `ssh` or `scp` from one server to another, those servers need each other's names and keys, too.",
	`A computer with bash and ssh.${laptop ? ` It takes the place of \`${laptop}\`, so it also needs Docker. Its commands run in \`work/\`.` : ''}`,
	'The tools that your commands use, on the machine that runs them. On Debian, `htpasswd` is in `apache2-utils`, and NFS needs `nfs-kernel-server` and `nfs-common`.',
	...names.map(([name, machines]) => `DNS records for \`${name}\` that point to ${machines.join(', ')}.`)
])}
## What to change

Fill in \`settings.sh\`. Your files and commands have placeholders such as \`__NAME__\`, and the script replaces them with these settings. It looks up join tokens itself.

${notes}

${toEdit.length > 0 ? `Replace the practice addresses that are left here:\n\n${list(toEdit)}` : ''}
${leftOut.length > 0 ? `These had private keys or logins, so they were left out. Create new ones in their place:\n\n${list(leftOut)}` : ''}
${missing.files.length > 0 ? `Swarmlab can't check these files for passwords, so they were left out. The script needs them. Add them yourself, or tick them when you download the folder again:\n\n${list(missing.files)}` : ''}
${missing.commands > 0 ? "Swarmlab can't check some of your commands for passwords, so `setup.sh` has `left_out` in their place, and stops there. Run them yourself, or tick them when you download the folder again.\n" : ''}
${unused.files.length > 0 ? `You didn't use these Compose files, so they were left out. You can download them in Swarmlab's Files tab:\n\n${list(unused.files)}` : ''}
${unused.secrets.length > 0 ? `Nothing uses these secrets and configs, so the script doesn't create them:\n\n${list(unused.secrets)}` : ''}
## Run it

Read \`setup.sh\` first, and delete any experiment that you don't want to repeat. Then run:

    bash setup.sh

It copies your files, runs your commands, and waits until all services are running. If a command fails, the script stops. Fix the cause and continue with the step's number, such as \`bash setup.sh 12\`. That repeats the whole step, so if it's a loop, first remove the servers that are done.

Swarmlab has added checks such as \`|| exit\` to your commands, so that a loop or a pipe can't hide a failure. The commands of your services and containers have none. What failed in your session may fail in the same way again. Your own script files are unchanged. They run with \`-e\`, unless they look at \`$?\` or went on after an error in your session. Even with \`-e\`, a script can miss a failure in a pipe, before \`&&\` or inside \`ssh\`, so read its output.

\`files/MACHINE/\` goes to that machine's home folder, and \`@etc\` stands for \`/etc\`. For later releases, work with those copies, which have the real values.

## Passwords and keys

Your commands create new keys and random passwords, and \`settings.sh\` asks for the others. It also asks for every setting and argument that Swarmlab doesn't know to be harmless, unless you chose to show it. ${lacksComments ? 'Your own comments were removed, because they can have passwords. ' : ''}Check your files before you publish them. Keep \`settings.sh\` and \`work/\` private. Your practice data isn't included.

${unchecked.length > 0 ? `These are unchecked, because Swarmlab can't parse them. They may still have passwords:\n\n${list(unchecked)}` : ''}
${privateFiles.length > 0 ? `These files have passwords or keys, so only their owner can read them (mode 600, or 700 for scripts):\n\n${list(privateFiles)}\nSwarm's secrets and configs aren't affected. But a container that runs as another user can't read such a file through a bind mount, or after \`COPY\`. Pass the file as a secret, or give it to that user with \`chown UID FILE\` or \`COPY --chown=UID\`.\n` : ''}`,
	settings: {
		head: 'Fill in every value, and keep this file private.',
		ssh: (machine) => `How ssh reaches ${machine}: root@ADDRESS, or a host from ~/.ssh/config.`,
		address: (machine) => `The private address of ${machine}.`,
		publicAddress: (machine) => `The public address of ${machine}.`,
		network: "Your private network. It mustn't overlap the swarm's address pool.",
		publicInterface: "The servers' public interface (ip -br addr).",
		privateInterface: "The servers' private interface (ip -br addr).",
		domain: 'Your domain.',
		email: "Your email address, for Let's Encrypt.",
		mtu: 'The largest packet between your servers: 1500 if "ping -M do -s 1472 ADDRESS" works.',
		password: (place, label) =>
			`If this is a password or a key, choose a new one (openssl rand -hex 16). It's used ${label && `after "${label}" `}in ${place}`,
		verbatim: "Put this value in single quotes. It's inserted as it is, so special characters have to suit its place. ",
		hash: (place) => `What "htpasswd -nB USER" prints after the colon, in single quotes. It's used in ${place}`,
		inPractice: (value) => `In Swarmlab: ${value}`
	}
};
