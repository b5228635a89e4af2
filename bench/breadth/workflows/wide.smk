rule all:
    input:
        expand("out/{number}.txt", number=range(100)),


rule write:
    output:
        "out/{number}.txt",
    shell:
        "echo {wildcards.number} > {output}"
