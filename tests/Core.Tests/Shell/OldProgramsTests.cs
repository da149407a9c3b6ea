using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Tests.Shell;

/// <summary>Keeps options out of the hosts' scripts that the programs of CentOS 7 lack. The lab's hosts have newer ones.</summary>
public sealed partial class OldProgramsTests
{
    // A program, the letters of its short options, and its long options. Before you add one, look it up in the version of CentOS 7:
    // curl 7.29, systemd 219, coreutils 8.22, util-linux 2.23, iproute 3.10, procps 3.3.10, grep 2.20, sed 4.2.2 and tar 1.26.
    // Red Hat has added --now to its systemd 219.
    private const string Table = """
        curl CHLSXfgkmosw cacert cert connect-timeout data-binary key max-redirs max-time noproxy proto resolve speed-limit speed-time
        systemctl apqst kill-who no-block no-legend no-pager now plain state type version
        journalctl bnoqu no-pager since
        systemd-run p quiet unit
        ss alnptu
        ip 46do
        iptables ACDFISdjmptw comment syn
        flock nsuwx
        umount cfil
        unshare imnu
        swapon a
        swapoff a
        modprobe anqr
        sysctl enpqw
        pgrep Paflnox ns nslist
        grep ABCEFHLacefhilmnoqrsvwx
        sed Eeinru follow-symlinks
        tar CJOTcfhprtvxz exclude no-same-owner strip-components wildcards
        xargs 0IPnr
        base64 dw
        chmod R reference
        chown Rh reference
        comm 123
        cp LRaflpr
        cut bcdfs
        date dru
        df Phik
        du cksx
        env iu
        head cnq
        ln fns
        ls ALdlrt
        mkdir mp
        mktemp dp
        mv Tfn
        od ANjtvw
        readlink efm
        rm fr one-file-system
        sha256sum c status
        sort Vknrstu
        stat Lcf
        stdbuf eo
        sync -
        tail cnq
        tee a
        timeout ks
        touch cdr
        tr cds
        uniq cdu
        wc clw
        """;

    private static readonly Dictionary<string, string[]> Known = Table
        .Split('\n')
        .Select(l => l.Split(' '))
        .ToDictionary(w => w[0], w => w[1..]);

    // Later options belong to the program that these start.
    private static readonly string[] Starters = ["env", "flock", "stdbuf", "systemd-run", "timeout", "unshare", "xargs"];

    // Their short options have a value in the same word.
    private static readonly string[] WithJoinedValues = ["od", "stdbuf"];

    [Fact]
    public void Scripts_OfAllCommands_UseOnlyOptionsOfCentOs7()
    {
        // The golden files also have the scripts of other projects and versions.
        var texts = ShellTexts.All.Values.Concat(GoldenTexts.Scripts);

        var unknown = texts.SelectMany(Lines).Distinct().SelectMany(l => Unknown(l).Select(o => $"{o} in: {l}")).ToList();

        Assert.True(unknown.Count == 0, string.Join('\n', unknown));
    }

    [Theory]
    [InlineData("x=$(curl -sf -w '%{a|b}' \\\n  --http1.1 \"$url\")", "curl --http1.1")]
    [InlineData("[ \"$(systemctl show -p MainPID --value kubelet)\" = 0 ]", "systemctl --value")]
    [InlineData("timeout 5 ss -Htn | sort -u", "ss -H")]
    [InlineData("if ! ip -json addr; then :; fi", "ip -j")]
    [InlineData("systemd-run --wait /bin/sh -c true", "systemd-run --wait")]
    [InlineData("curl --cert peer.crt \"$url\"", "curl --cert without a slash")]
    [InlineData("# journalctl --grep is too new", null)]
    [InlineData("if curl --http1.1 --version >/dev/null; then :; fi", null)]
    public void Scripts_OptionIsTooNew_IsNamed(string script, string? named) =>
        Assert.Equal(named, Lines(script).SelectMany(Unknown).FirstOrDefault());

    private static IEnumerable<string> Lines(string text) =>
        text.Replace("\\\n", " ", StringComparison.Ordinal).Split('\n').Select(l => l.Trim()).Where(l => !l.StartsWith('#'));

    private static IEnumerable<string> Unknown(string line) =>
        Call()
            .Matches(line)
            .Where(c => Known.ContainsKey(c.Value))
            .SelectMany(c => Unknown(c.Value, [.. c.Groups["word"].Captures.Select(w => w.Value)]).Select(o => $"{c.Value} {o}"));

    private static IEnumerable<string> Unknown(string program, string[] words)
    {
        // The first asks whether curl has an option. The second also needs a newer kernel, and scripts continue without it.
        if ((program, words) is ("curl", [.., "--version"]) or ("ss", ["-K", ..]))
        {
            return [];
        }

        // NSS takes such a name for an entry of its database.
        if (words.SkipWhile(w => w != "--cert").ElementAtOrDefault(1) is { } file && file.AsSpan().IndexOfAny('/', '$') < 0)
        {
            return ["--cert without a slash"];
        }

        return words
            .TakeWhile(w => w != "--" && (w[0] == '-' || !Starters.Contains(program)))
            .SelectMany(w =>
                w switch
                {
                    ['-', '-', .. var name] => Known[program].Skip(1).Contains(name.Split('=')[0]) ? [] : [w],
                    ['-', .. var letters] => letters
                        .TakeWhile(char.IsAsciiLetter)
                        .Take(WithJoinedValues.Contains(program) ? 1 : letters.Length)
                        .Except(Known[program][0])
                        .Select(l => $"-{l}"),
                    _ => [],
                }
            );
    }

    // Any word that can be a program, with the words up to the end of its command. Subcommands of container runtimes are no programs.
    [GeneratedRegex("""(?<![\w./$-]|(?:docker|crictl|images) )[a-z][a-z0-9-]*(?=(?: +(?<word>(?:'[^']*'|"[^"]*"|[^\s'"|;&()<>])+))+)""")]
    private static partial Regex Call();
}
