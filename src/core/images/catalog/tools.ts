/** Images based on buildpack-deps include both curl and wget. */
const CURL_AND_WGET = ['curl', 'wget'];
export const TOOLS: Readonly<Record<string, readonly string[]>> = {
	bash: ['bash'],
	clickhouse: ['wget'],
	couchdb: ['curl'],
	'docker.elastic.co/elasticsearch/elasticsearch': ['curl'],
	'docker.elastic.co/elasticsearch/elasticsearch-oss': ['curl'],
	'docker.elastic.co/kibana/kibana': ['curl'],
	'docker.elastic.co/kibana/kibana-oss': ['curl'],
	'docker.elastic.co/logstash/logstash': ['curl'],
	'docker.elastic.co/logstash/logstash-oss': ['curl'],
	docker: ['docker'],
	drupal: ['curl'],
	elasticsearch: ['curl'],
	'gitlab/gitlab-ce': ['curl'],
	golang: CURL_AND_WGET,
	'grafana/grafana': ['bash', 'curl'],
	influxdb: ['curl'],
	'jenkins/jenkins': ['curl'],
	joomla: ['curl'],
	kibana: ['curl'],
	logstash: ['curl'],
	matomo: ['curl'],
	'mavenugo/swarm-exec': ['docker'],
	'minio/minio': ['curl'],
	nextcloud: ['curl'],
	node: CURL_AND_WGET,
	perl: CURL_AND_WGET,
	php: ['curl'],
	phpmyadmin: ['curl'],
	python: CURL_AND_WGET,
	ruby: CURL_AND_WGET,
	rust: CURL_AND_WGET,
	'swarmpit/swarmpit': ['curl'],
	wordpress: ['curl'],
	'wurstmeister/kafka': ['curl', 'wget'],
	zookeeper: ['nc', 'wget']
};

/** Package managers and compilers that language images include, but that aren't simulated. */
export const LANGUAGE_TOOLS: Readonly<Record<string, string>> = {
	golang: 'go gofmt',
	node: 'corepack npm npx yarn',
	perl: 'cpan cpanm',
	php: 'docker-php-ext-install pear pecl',
	python: 'pip pip3',
	ruby: 'bundle gem rake',
	rust: 'cargo rustc rustup'
};
