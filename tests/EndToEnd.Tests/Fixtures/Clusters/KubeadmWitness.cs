using System.Globalization;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>
/// Counts kubeadm's runs on a host independently of panel and package: a script before the real kubeadm in the panel's PATH logs when a run
/// starts and how it ends. Before systemctl, it logs the command with which the panel begins to undo a run.
/// </summary>
internal sealed record KubeadmWitness(int Started, int Succeeded, int Undone, bool Overlapped)
{
    private const string Notes = "/var/log/kubeadm-runs";

    /// <summary>Installs the script on a host.</summary>
    public static Task InstallAsync(LabHosts lab, string host) =>
        lab.RunAsync(
            host,
            $$"""
            cat > /usr/local/sbin/kubeadm <<'WITNESS'
            #!/bin/sh
            program=${0##*/}
            case "$program $*" in
              "kubeadm join "*"--skip-phases preflight,"*) kind=rest; ending=rested ;;
              "kubeadm init --"*|"kubeadm join --"*) kind=begin; ending=end ;;
              "systemctl stop kubelet.service"*) kind=reset; ending=stop ;;
              *) exec "/usr/bin/$program" "$@" ;;
            esac
            # The kernel lets go of the lock however a run ends, a power cut included.
            exec 8>/run/kubeadm-runs
            flock -n 8 || echo "overlap $$" >> {{Notes}}
            echo "$kind $$" >> {{Notes}}
            "/usr/bin/$program" "$@" 8>&-
            code=$?
            echo "$ending $$ $code" >> {{Notes}}
            exit $code
            WITNESS
            chmod 755 /usr/local/sbin/kubeadm
            ln -sf kubeadm /usr/local/sbin/systemctl
            : > {{Notes}}
            """
        );

    /// <summary>
    /// Reads the script's log. A run also succeeded if a power failure ended it after its last phase, and it was neither undone nor
    /// repeated.
    /// </summary>
    public static async Task<KubeadmWitness> ReadAsync(LabHosts lab, string host)
    {
        var notes = (await lab.RunAsync(host, $"cat {Notes}"))
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(l => l.Split(' '))
            .ToList();
        var cutOff = notes.LastOrDefault(n => n[0] is "begin" or "end" or "stop" or "reset") is ["begin", _];
        return new(
            notes.Count(n => n[0] == "begin"),
            notes.Count(n => n[0] == "end" && int.Parse(n[2], CultureInfo.InvariantCulture) == 0) + (cutOff ? 1 : 0),
            notes.Count(n => n[0] == "reset"),
            notes.Any(n => n[0] == "overlap")
        );
    }
}
