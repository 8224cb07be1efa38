import type { LiveTexts } from '../../en/class/live.ts';

export const liveTexts: LiveTexts = {
	sent: '加入课堂后，教师机会记录你的姓名、学号和学习情况：正在做哪一步、哪个目标还没完成、答题和投票结果、各步的完成时间、是否跳过或看过答案、执行了几条命令、导入过谁的进度。终端和文件里的内容，只有你求助、提交作业或做完作业里的一课时，才会发给老师。',
	outside: (name) => `你还没加入“${name}”，老师看不到你的进度。`,
	join: '加入',
	inside: (name) => `你已加入“${name}”，老师能看到你的进度和答题情况。`,
	more: '查看详情或退出课堂',
	changed: '老师更新了作业。每做完一课，你在作业里输入的内容会自动发给老师，密码会换成占位符。',
	vote: { first: '先自己投票：', second: '和旁边的同学讨论一下，再投一次：' },
	open: '查看',
	ended: '老师已结束这次作业。',
	unsent: (title) => `“${title}”已结束，你还有内容没提交。可以保存文件后补交给老师。`,
	saveFile: '保存文件',
	nowHomework: '这一课已布置为作业，要在新机器上重做才计分。做完后，你输入的内容会自动发给老师。',
	startHomework: '开始做作业',
	offer: (title, step) => `老师让大家转到《${title}》的“${step}”。`,
	go: '转到这一步',
	activity: (title) => `现在大家在学《${title}》。`,
	freePlay: '现在是自由探索时间，去沙盒里试试吧。',
	openActivity: '打开',
	trouble: {
		lost: '暂时连不上教师机。你可以接着做，但不要刷新页面，连上后进度会自动同步。',
		refused: '进度同步失败，重新打开班级链接试试。',
		ended: '老师开了新课堂，刷新页面即可加入。',
		full: '课堂人数已满。你可以接着做，课后把进度文件交给老师。',
		large: '进度数据太大，无法同步。你可以接着做，课后把进度文件交给老师。',
		unsaved: '教师机暂时无法保存数据。跟老师说一声，然后接着做。'
	},
	count: (learners) => `共 ${learners} 名学员。课堂数据保存在教师机上。`,
	source: '实时课堂',
	room: '课堂动态',
	link: '学员入口',
	present: (learners, stuck) =>
		learners === 0
			? '暂无学员在线。让大家打开下面的链接即可加入。'
			: `${learners} 人在线${stuck > 0 ? `，${stuck} 人卡住了` : ''}`,
	stuck: (minutes, commands) => `卡住了${minutes > 0 ? ` ${minutes} 分钟` : ''}，已执行 ${commands} 条命令`,
	goal: {
		open: '未完成的目标：',
		question: '这一步的题目还没作答。',
		untested: '还没测试修复结果。'
	},
	ask: {
		button: '向老师求助',
		detail: '把你的终端记录和文件发给老师',
		confirm: {
			title: '要向老师求助吗？',
			text: '本课的终端记录和文件会发到教师机，你的密码会换成占位符。只有老师能打开，老师也可能隐去姓名后投影讲解。求助不扣分，发送后可以接着做。',
			yes: '发给老师',
			no: '取消'
		},
		state: {
			sending: '正在发送求助，先不要关闭页面。',
			waiting: '求助已发给老师，你可以先接着做。',
			withdrawing: '正在撤回求助。',
			large: '内容太大，求助没能发出，可以举手告诉老师。',
			failed: '求助发送失败，可以举手告诉老师。'
		},
		withdraw: '撤回'
	},
	requests: {
		title: (count) => `${count} 人求助`,
		waiting: (minutes) => (minutes > 0 ? `已等待 ${minutes} 分钟` : '刚刚'),
		solved: '已经过了这一步',
		open: '查看集群',
		close: '结束求助'
	},
	copy: {
		opening: '正在打开学员的集群…',
		title: (name) => `这是“${name}”求助时的集群。`,
		text: '可以回放，也可以动手试，不会影响学员那边。',
		commands: (failed) => `学员执行的命令：${failed > 0 ? `${failed} 条失败` : '没有失败的'}`,
		times: (count) => `连续 ${count} 次`,
		output: '查看报错',
		project: '匿名投影',
		blocked: '投影窗口被浏览器拦截了。允许本站弹出窗口后再试一次。',
		back: '返回课堂',
		shortened: '这份副本只重放到学员最后一次操作之后十分钟，后面的等待已略去。',
		busy: '重放已停止：这个集群的模拟量超过了批改一整课的上限。',
		failure: {
			long: '这个集群的模拟时间超过了 7 天的上限，可以直接到学员的屏幕上查看。',
			bug: 'Swarmlab 打开这条求助时出错了。刷新页面可以重试，错误详情见浏览器控制台。',
			refused: '只有老师能查看求助。',
			lost: '求助加载失败。先确认“swarmlab class”还在运行，再刷新页面。',
			gone: '这条求助已结束或已撤回，也可能是学员重新发了一条。',
			damaged: '求助的数据已损坏，或者本课堂没有对应的课程。'
		}
	},
	elsewhere: '未进入课程',
	away: '已离线',
	offered: '已通知全班。',
	notOffered: '通知发送失败，检查一下“swarmlab class”是否还在运行。',
	stopped: '“swarmlab class”没有响应，页面已停止更新。重新启动后，大家的进度会自动同步。',
	needsSecret: '课堂数据仅老师可见。老师需要打开“swarmlab class”启动时显示的教师链接。'
};
