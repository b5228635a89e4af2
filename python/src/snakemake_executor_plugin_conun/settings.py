"""The options `--conun-*`."""

# Snakemake's argument parser does not understand `str | None`.
# ruff: noqa: UP045

from dataclasses import dataclass, field
from typing import Optional

from snakemake_interface_executor_plugins.settings import ExecutorSettingsBase


@dataclass
class ExecutorSettings(ExecutorSettingsBase):  # type: ignore[misc]
    env: Optional[str] = field(
        default=None,
        metadata={"help": "Conda environment file for rules that name none (default: environment.yml)."},
    )
    files: Optional[str] = field(
        default=None,
        metadata={"help": "Files and folders that every job gets besides its inputs, separated by commas."},
    )
    exclude_files: Optional[str] = field(
        default=None,
        metadata={"help": "Names and patterns to leave out of the folders that jobs get, separated by commas."},
    )
    allow_secret: Optional[str] = field(
        default=None,
        metadata={"help": "Files that jobs get although they seem to hold secrets, separated by commas."},
    )
    mounts: Optional[str] = field(
        default=None,
        metadata={"help": "Names of the workers' folders whose inputs under /mnt/NAME are read in place."},
    )
    pool: Optional[str] = field(default=None, metadata={"help": "Pool that runs the jobs (default: the network's)."})
    budget: Optional[str] = field(default=None, metadata={"help": "Maximum cost of each job, in CON."})
    private: bool = field(default=False, metadata={"help": "Encrypt the jobs to the pool's members."})
    check: Optional[float] = field(
        default=None,
        metadata={"help": "Share of jobs that another worker runs again (default: 1 in an untrusted lab, else 0)."},
    )

    def flags(self) -> list[str]:
        """For `conun job map`."""
        return [
            *([f"--pool={self.pool}"] if self.pool else []),
            *([f"--budget={self.budget}", "--yes"] if self.budget else []),
            *(["--private"] if self.private else []),
            *([f"--exclude-files={self.exclude_files}"] if self.exclude_files else []),
            *([f"--allow-secret={self.allow_secret}"] if self.allow_secret else []),
        ]
