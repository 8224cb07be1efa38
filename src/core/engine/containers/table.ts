import { taskOf, type ContainerRecord } from './record.ts';

export interface ContainerDisk {
	readonly containers: ContainerTable;
}

/**
 * A machine's containers, oldest first. They're also indexed by name and task ID, because lookups are frequent and a
 * machine may have a thousand containers.
 */
export class ContainerTable {
	private readonly byId = new Map<string, ContainerRecord>();
	private readonly byName = new Map<string, ContainerRecord>();
	/** Containers by task ID. There can be several, because users can put a task's label on their own containers. */
	private readonly byTask = new Map<string, ContainerRecord[]>();

	get(id: string): ContainerRecord | undefined {
		return this.byId.get(id);
	}

	values(): MapIterator<ContainerRecord> {
		return this.byId.values();
	}

	named(name: string): ContainerRecord | undefined {
		return this.byName.get(name);
	}

	ofTask(taskId: string): ContainerRecord | undefined {
		return this.byTask.get(taskId)?.[0];
	}

	add(record: ContainerRecord): void {
		this.byId.set(record.id, record);
		this.byName.set(record.name, record);
		const task = taskOf(record);
		if (task !== '') this.byTask.set(task, [...(this.byTask.get(task) ?? []), record]);
	}

	rename(record: ContainerRecord, name: string): void {
		this.byName.delete(record.name);
		record.name = name;
		this.byName.set(name, record);
	}

	delete(record: ContainerRecord): void {
		if (!this.byId.delete(record.id)) return;
		this.byName.delete(record.name);
		const task = taskOf(record);
		const others = (this.byTask.get(task) ?? []).filter((other) => other !== record);
		if (others.length > 0) this.byTask.set(task, others);
		else this.byTask.delete(task);
	}
}
