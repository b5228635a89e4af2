rule all:
    input:
        "out/12.txt",


rule append:
    input:
        lambda wildcards: [f"out/{int(wildcards.number) - 1}.txt"] if wildcards.number != "0" else [],
    output:
        "out/{number}.txt",
    shell:
        "(cat /dev/null {input}; echo {wildcards.number}) > {output}"
