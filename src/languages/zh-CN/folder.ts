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

这个文件夹能按你在 Swarmlab 里的做法配置真实的服务器。里面有你的文件的最终版本，以及真正做过改动的那些命令。

${openSteps.length > 0 ? `## 这个项目还没有完成\n\n下面这些步骤你还没有通过：\n\n${list(openSteps)}\n脚本只能搭建你目前做到的部分。它可能还不能用，也可能对外敞开，所以只在可以随时重装的服务器上试。下文的说明针对的是完成后的项目。做完之后请重新下载。` : ''}

## 准备工作

${list([
	`几台全新的 Debian 服务器，主机名为 ${servers.join('、')}，通过内网互通${needsDocker ? '，已安装 Docker，还没有加入集群' : ''}。`,
	'能用密钥以 root 身份通过 SSH 登录。如果你的命令在服务器之间使用 `ssh` 或 `scp`，这些服务器还要能解析彼此的名字，并配好密钥。',
	`一台装有 bash 和 ssh 的电脑。${laptop ? `它代替 \`${laptop}\`，所以还要安装 Docker。它的命令在 \`work/\` 里执行。` : ''}`,
	'命令用到的工具要装在执行它的机器上。在 Debian 上，`htpasswd` 属于 `apache2-utils`，NFS 需要 `nfs-kernel-server` 和 `nfs-common`。',
	...names.map(([name, machines]) => `把 \`${name}\` 解析到 ${machines.join('、')}。`)
])}
## 需要修改的地方

填写 \`settings.sh\`。文件和命令里有 \`__NAME__\` 这样的占位符，脚本会把它们换成你填的值。加入令牌由脚本自己查询。

${notes}

${toEdit.length > 0 ? `下面这些地方还留有练习用的地址，需要手动替换：\n\n${list(toEdit)}` : ''}
${leftOut.length > 0 ? `下面这些内容含有私钥或登录凭据，没有导出，需要在原位置重新创建：\n\n${list(leftOut)}` : ''}
${missing.files.length > 0 ? `Swarmlab 无法检查下面这些文件里有没有密码，所以没有导出。脚本要用到它们，请自己补上，或者重新下载时勾选：\n\n${list(missing.files)}` : ''}
${missing.commands > 0 ? 'Swarmlab 无法检查你的某些命令里有没有密码，所以 `setup.sh` 在这些位置写的是 `left_out`，执行到那里会停下。请自己执行这些命令，或者重新下载时勾选。\n' : ''}
${unused.files.length > 0 ? `下面这些 Compose 文件你没有用到，所以没有导出。需要的话，可以在 Swarmlab 的“文件”标签页里下载：\n\n${list(unused.files)}` : ''}
${unused.secrets.length > 0 ? `下面这些机密和配置没有地方用到，脚本不会创建它们：\n\n${list(unused.secrets)}` : ''}
## 执行

先读一遍 \`setup.sh\`，删掉不想重做的试验，然后执行：

    bash setup.sh

脚本会复制文件、执行命令，并等待所有服务启动。只要有命令失败，脚本就会停下。排除原因后，带上那一步的编号继续，例如 \`bash setup.sh 12\`。这会重做整个步骤，如果它是循环，先把已经完成的服务器从中删掉。

你的命令里加上了 \`|| exit\` 之类的检查，这样循环和管道就不会掩盖失败。服务和容器自己的命令没有加。练习时就失败过的命令，允许以同样的方式再次失败。你自己的脚本文件没有改动，执行时会带上 \`-e\`，除非脚本自己检查 \`$?\`，或者练习时出错后仍然继续执行。即使带上 \`-e\`，脚本也可能漏掉管道中、\`&&\` 之前或 \`ssh\` 内部的失败，所以要留意它的输出。

\`files/机器名/\` 会复制到那台机器的主目录，\`@etc\` 表示 \`/etc\`。复制过去的文件已经填好真实的值，以后发布新版本就用它们。

## 密码和密钥

密钥和随机密码由你的命令重新生成，其余的在 \`settings.sh\` 里填写。凡是不能确定可以公开的设置和参数，只要你没有选择显示，也都要在那里填写。${lacksComments ? '你自己写的注释里可能有密码，所以已经删掉了。' : ''}公开文件之前，请再检查一遍。\`settings.sh\` 和 \`work/\` 不要外传。练习时产生的数据没有导出。

${unchecked.length > 0 ? `Swarmlab 无法解析下面这些内容，所以没有检查，里面可能还有密码：\n\n${list(unchecked)}` : ''}
${privateFiles.length > 0 ? `下面这些文件含有密码或密钥，只有所有者能读取（权限 600，脚本为 700）：\n\n${list(privateFiles)}\nSwarm 的机密（secret）和配置（config）不受影响。但如果容器以其他用户的身份运行，就读不了绑定挂载或 \`COPY\` 进去的这类文件。可以改用机密传入，或者用 \`chown UID 文件\`、\`COPY --chown=UID\` 把文件交给那个用户。\n` : ''}`,
	settings: {
		head: '每一项都要填写。这个文件不要外传。',
		ssh: (machine) => `ssh 连接 ${machine} 的方式：root@地址，或者 ~/.ssh/config 里的主机名。`,
		address: (machine) => `${machine} 的内网地址。`,
		publicAddress: (machine) => `${machine} 的公网地址。`,
		network: '内网的网段，不能和集群的地址池重叠。',
		publicInterface: '服务器的公网网卡（ip -br addr）。',
		privateInterface: '服务器的内网网卡（ip -br addr）。',
		domain: '你的域名。',
		email: "你的邮箱，用于 Let's Encrypt。",
		mtu: '服务器之间能通过的最大数据包。如果 ping -M do -s 1472 能通，就填 1500。',
		password: (place, label) =>
			`如果这是密码或密钥，请换一个新的（openssl rand -hex 16）。${label && `它在“${label}”之后，`}用于 ${place}`,
		verbatim: '这个值要加单引号。它会原样填入，所以特殊字符要符合所在位置的语法。',
		hash: (place) => `htpasswd -nB USER 的输出中冒号后面的部分，要加单引号，用于 ${place}`,
		inPractice: (value) => `Swarmlab 里的值：${value}`
	}
};
