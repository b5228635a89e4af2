"""The workflow tests that Snakemake offers to plugin authors. They need pytest."""

from snakemake.common.tests import TestWorkflowsLocalStorageBase

from snakemake_executor_plugin_conun import ExecutorSettings


class TestWorkflows(TestWorkflowsLocalStorageBase):
    __test__ = True

    def get_executor(self):
        return "conun"

    def get_executor_settings(self):
        return ExecutorSettings()

    def get_assume_shared_fs(self):
        return False
