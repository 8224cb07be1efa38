import { clock } from '../../core/view/text/common.ts';
import type { ClusterTexts } from '../en/cluster.ts';
import { app } from './cluster/app.ts';
import { breaking } from './cluster/breaking.ts';
import { brokenText } from './cluster/broken.ts';
import { classic } from './cluster/classic.ts';
import { events } from './cluster/events.ts';
import { ingress } from './cluster/ingress.ts';
import { images } from './cluster/images.ts';
import { machine } from './cluster/machine.ts';
import { messages } from './cluster/messages.ts';
import { moments } from './cluster/moments.ts';
import { networks } from './cluster/networks.ts';
import { play } from './cluster/play.ts';
import { raft } from './cluster/raft.ts';
import { replicas } from './cluster/replicas.ts';
import { rollout } from './cluster/rollout.ts';
import { seenBy } from './cluster/seen-by.ts';
import { slowMotion } from './cluster/slow-motion.ts';
import { symptoms } from './cluster/symptoms.ts';
import { visitors } from './cluster/visitors.ts';
import { volumes } from './cluster/volumes.ts';

/** Chinese texts for the diagrams and explanations. Docker's names for states aren't translated. */
export const cluster: ClusterTexts = {
	clock,
	comma: '，',
	stop: '。',
	space: '',
	bySomebody: (text) => text.replace(/你(?=对 |发往 )|你的(?=请求|命令|浏览器)/, '').replace(/^你/, '有人'),
	machine,
	raft,
	replicas,
	rollout,
	volumes,
	images,
	visitors,
	ingress,
	messages,
	networks,
	app,
	classic,
	seenBy,
	play,
	breaking,
	broken: brokenText,
	events,
	moments,
	slowMotion,
	symptoms,
	because(text, reason) {
		// A command comes before its result, unless it's so long that the result would be cut off.
		const [, machine, command] = /^你在 (\S+) 上执行了 (.{1,32})$/.exec(reason) ?? [];
		if (command) return [`${text.includes(`${machine} 上`) ? '' : `在 ${machine} 上`}执行 ${command} 后，${text}`, ''];
		return [text, `，因为${/^\p{Script=Han}/u.test(reason) ? '' : ' '}${reason}`];
	},
	refers: {
		it: '它',
		previous: '上一个任务',
		ofIt: /运行它的容器/,
		its: '它的容器',
		program: '容器里的程序结束了'
	}
};
