using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using PrivateKeyFile = Renci.SshNet.PrivateKeyFile;
using SshClient = Renci.SshNet.SshClient;

namespace ClusterPanel.Benchmarks;

/// <summary>Runs the same commands with the panel, with bare SSH.NET and with Ansible.</summary>
internal static class CommandsBenchmark
{
    // Arguments: folder with the keys and for the panel's data, number of runs, ports of the SSH servers.
    public static async Task RunAsync(string[] args)
    {
        const int Stages = 10;
        const string Ansible = "/usr/bin/ansible-playbook";

        var (folder, runs) = (args[0], int.Parse(args[1], CultureInfo.InvariantCulture));
        var ports = args[2..].Select(p => int.Parse(p, CultureInfo.InvariantCulture)).ToList();

        await using var panel = new PanelProcess(Path.Combine(folder, "panel"), null);
        await panel.StartAsync();
        await using var hosts = await LoopbackHosts.AddAsync(folder, ports);

        var methods = new List<(string Name, Func<string, Task<TimeSpan>> RunAsync)> { ("ssh-net", PlainAsync), ("panel", PanelAsync) };
        if (File.Exists(Ansible))
        {
            methods.Add(("ansible", AnsibleAsync));
        }

        // The first run of each takes longer, because its code is compiled then.
        var times = methods.ToDictionary(m => m.Name, _ => new List<TimeSpan>());
        for (var run = 0; run <= runs; run++)
        {
            foreach (var (name, runAsync) in methods)
            {
                var took = await runAsync($"{name}-{run}");
                if (run > 0)
                {
                    times[name].Add(took);
                }
            }
        }

        Console.WriteLine("{0,-8} {1,9} {2,10}", $"{3 * Stages} × {ports.Count}", "median, s", "÷ ssh-net");
        foreach (var (name, _) in methods)
        {
            Console.WriteLine("{0,-8} {1,9:0.00} {2,10:0.00}", name, Median(name).TotalSeconds, Median(name) / Median("ssh-net"));
        }

        TimeSpan Median(string name) => times[name].Order().ElementAt(runs / 2);

        // What a step of the panel runs: check, change, verify.
        static string[] Scripts(string run, int stage)
        {
            var file = $"/var/lib/{run}-{stage}";
            var check = $"cat {file} 2>/dev/null || echo on";
            return [check, $"echo off > {file}", check];
        }

        async Task<TimeSpan> PlainAsync(string run)
        {
            using var key = new PrivateKeyFile(Path.Combine(folder, "client"));
            var started = Stopwatch.GetTimestamp();
            await Task.WhenAll(
                ports.Select(async port =>
                {
                    using var client = new SshClient("127.0.0.1", port, "root", key);
                    await client.ConnectAsync(CancellationToken.None);
                    foreach (var script in Enumerable.Range(1, Stages).SelectMany(s => Scripts(run, s)))
                    {
                        using var command = client.CreateCommand(script);
                        await command.ExecuteAsync(CancellationToken.None);
                        if (command.ExitStatus != 0)
                        {
                            throw new InvalidOperationException($"{script} failed: {command.Error}");
                        }
                    }
                })
            );
            return Stopwatch.GetElapsedTime(started);
        }

        async Task<TimeSpan> PanelAsync(string run)
        {
            var stages = Enumerable
                .Range(1, Stages)
                .Select(s =>
                {
                    var scripts = Scripts(run, s);
                    return hosts.Stage(
                        $"stage-{s}",
                        "swap-off",
                        ports.Count,
                        new ReadCommand("swap").Plan("Check", scripts[0]),
                        new ChangeCommand("swap-off").Plan("Change", scripts[1] + LoopbackHosts.Release)
                    );
                });
            var deployment = await hosts.EndAsync(await hosts.StartAsync(run, [.. stages]));
            return deployment.EndedAt!.Value - deployment.StartedAt!.Value;
        }

        async Task<TimeSpan> AnsibleAsync(string run)
        {
            var (inventory, playbook) = (Path.Combine(folder, "inventory"), Path.Combine(folder, "playbook.yml"));
            await File.WriteAllLinesAsync(
                inventory,
                ports.Select(p =>
                    $"h{p} ansible_host=127.0.0.1 ansible_port={p} ansible_python_interpreter=/usr/bin/python3 "
                    + "ansible_remote_tmp=/var/lib/ansible "
                    + $"ansible_ssh_common_args='-F /dev/null -o UserKnownHostsFile={folder}/known_hosts'"
                )
            );

            // JSON is YAML, too.
            var tasks = Enumerable.Range(1, Stages).SelectMany(s => Scripts(run, s)).Select(s => new { shell = s });
            await File.WriteAllTextAsync(
                playbook,
                JsonSerializer.Serialize(
                    new[]
                    {
                        new
                        {
                            hosts = "all",
                            gather_facts = false,
                            tasks,
                        },
                    }
                )
            );
            var started = Stopwatch.GetTimestamp();
            await Shell.RunAsync(
                "env",
                [
                    "LC_ALL=C.UTF-8",
                    $"ANSIBLE_HOME={folder}/ansible",
                    Ansible,
                    "--user=root",
                    $"--private-key={folder}/client",
                    $"--forks={ports.Count}",
                    $"--inventory={inventory}",
                    playbook,
                ],
                TimeSpan.FromMinutes(30)
            );
            return Stopwatch.GetElapsedTime(started);
        }
    }
}
