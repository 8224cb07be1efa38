import type { Step } from '../lesson-types.ts';
import type { YamlBlock } from '../yaml/yaml-block.ts';

/**
 * Returns the ID under which a question's answers are stored. Defaults to the block type and a counter: `predict`,
 * `predict-2` and so on. If the question has moved, this also adds its former place to the step.
 */
export function questionId(yaml: YamlBlock, type: string, step: Step): string {
	const { blocks } = step;
	const before = blocks.filter((block) => block.type === type).length;
	const was = formerKey(yaml);
	const id = String(yaml.get('id') ?? was?.replace('/', '-') ?? (before === 0 ? type : `${type}-${before + 1}`));
	if (!/^[a-z][a-z0-9-]*$/.test(id))
		yaml.fail('id', '`id` must start with a letter and can contain lower-case letters, digits and hyphens.');
	const other = blocks.find((block) => 'id' in block && block.id === id);
	if (other) {
		const what = other.type === 'predict' ? 'prediction' : other.type;
		yaml.fail('id', `another ${what} in this step already has the ID \`${id}\`. Give each of them its own \`id\`.`);
	}
	if (was) step.movedAnswers = { ...step.movedAnswers, [was]: id };
	return id;
}

function formerKey(yaml: YamlBlock): string | undefined {
	const was = yaml.get('was');
	if (was === undefined || (typeof was === 'string' && /^[a-z0-9-]+\/[a-z][a-z0-9-]*$/.test(was))) return was;
	return yaml.fail(
		'was',
		"`was` names the question's earlier step and its ID there, as in `was: my-old-step/predict`."
	);
}
