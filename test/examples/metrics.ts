/** The options of `startLab` with which every role that has metrics serves them. */
export const WITH_METRICS = {
  config: { 'hadoop.prometheus.endpoint.enabled': 'true' },
  zoo: { 'metricsProvider.className': 'org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider' },
};
