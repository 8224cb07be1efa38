import type { ImageSource } from '../../engine/images/source.ts';
import { lazyProgram } from '../../engine/runtime/lazy-program.ts';
import { LazyModule } from '../../sim/lazy.ts';
import type { Application } from '../application.ts';
import { unsimulated } from '../common/unsimulated.ts';
import { withPrograms } from '../common/databases/image.ts';
import type * as Code from './rabbitmq-programs.ts';

const rabbitmqModule = new LazyModule<typeof Code>("RabbitMQ's tools");

const UNSIMULATED_TOOLS = 'rabbitmq-plugins rabbitmq-queues rabbitmq-streams rabbitmq-upgrade';

function equip(image: ImageSource): ImageSource {
	const control = lazyProgram({ name: 'rabbitmqctl', handles: [] }, rabbitmqModule, (code, sys) =>
		code.runControl(sys)
	);
	return withPrograms(image, {
		...unsimulated(UNSIMULATED_TOOLS),
		rabbitmqctl: control,
		'rabbitmq-diagnostics': control
	});
}

export const RABBITMQ: Application<typeof Code> = {
	code: rabbitmqModule,
	catalog: { names: ['rabbitmq'], equip, hasOnlyTools: true }
};
