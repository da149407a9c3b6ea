using System.Text;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using static ClusterPanel.Core.Tests.Hosts.InstallerSamples;

namespace ClusterPanel.Core.Tests.Hosts;

public sealed class InstallerFileTests
{
    private static readonly Func<string, string>[] Savings =
    [
        t => t,
        t => "\ufeff" + t.ReplaceLineEndings("\r\n"),
        t => PastedText.Decode([.. Encoding.Unicode.GetPreamble(), .. Encoding.Unicode.GetBytes(t)]),
        t => $"# password: SECRET\n\n{t.ReplaceLineEndings("  \n# note\n").Replace("|  \n# note", "|", StringComparison.Ordinal)}\n",
        t => $"Save this as hosts.yaml:\n\n  ```yaml\n  {t.ReplaceLineEndings("\n  ")}\n  ```\nthen run it",
        t => t.Replace(' ', '\u00a0'),
        t => t.Replace(' ', '\u2007').ReplaceLineEndings("\u200e\n\u200b"),
    ];

    public static TheoryData<string> Names => [.. Files.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void ParseCluster_FileAsPeopleSaveIt_HasHostsRolesAndCidrs(string file)
    {
        var (master, worker) = file is "sealos3" or "sealos4" ? ("host-10-0-0-1", "host-10-0-0-2-2222") : ("n1", "n2");
        var texts = Savings
            .Select(save => save(Files[file]))
            .SelectMany(t => new[] { t, HostList.WithoutPasswords(t), HostList.ParseCluster(t).ToText() });

        foreach (var list in texts.Select(HostList.ParseCluster))
        {
            Assert.Equal(
                [
                    new(new(master, "10.0.0.1", 22, "ops"), NodeRole.ControlPlane),
                    new(new(worker, "10.0.0.2", 2222, "ops"), NodeRole.Worker),
                ],
                list.Hosts
            );
            Assert.Equal(file == "kubekey4" ? " " : "10.8.0.0/16 10.9.0.0/16", $"{list.PodSubnet} {list.ServiceSubnet}");
        }

        Assert.Equal(["10.0.0.2"], HostChoice.Find(Files[file], [], NodeRole.Worker).Unknown);
    }

    [Theory]
    [InlineData("CLUSTER_CIDR", "SERVICE_CIDR")]
    [InlineData("kube_pod_subnet", "kube_service_subnet")]
    [InlineData("pod_network_cidr", "service_network_cidr")]
    [InlineData("k8s_pod_network", "service_cluster_ip_range")]
    [InlineData("podSubnet", "svc_cidr")]
    public void ParseCluster_OtherNamesOfCidrs_ReadsThem(string pods, string services)
    {
        string[] files =
        [
            $"[masters]\nn1\n[all:vars]\n{pods}=\"10.8.0.0/16\"\n{services}=“10.9.0.0/16”\npod_network=flannel\ncluster_network=10.1.0.0/24",
            $"all:\n  hosts: {{n1: }}\n  vars: {{{pods}: 10.8.0.0/16, {services}: 10.9.0.0/16, pod_network: flannel}}",
        ];

        Assert.All(files.Select(HostList.ParseCluster), c => Assert.Equal(("10.8.0.0/16", "10.9.0.0/16"), (c.PodSubnet, c.ServiceSubnet)));
    }

    [Theory]
    [InlineData("[kube_master]\n10.0.0.1 k8s_nodename='alder'\n[all:vars]\nk8s_nodename=''", "alder")]
    [InlineData("[masters]\n10.0.0.1 node_name=alder\n[workers]\n10.0.0.1", "alder")]
    [InlineData("masters:\n  hosts:\n    10.0.0.1: {hostname: alder}", "alder")]
    [InlineData("[masters]\nn1 ansible_host=10.0.0.1 hostname=alder", "n1")]
    public void Parse_NameInAVariable_NamesAHostThatHasNone(string file, string name) =>
        Assert.Equal(new NewHost(name, "10.0.0.1"), Assert.Single(HostList.Parse(file)));

    [Theory]
    [InlineData("all:\n  hosts:\n    laptop: {ansible_host: localhost, ansible_connection: local}\n    n1: {ansible_host: 10.0.0.1}")]
    [InlineData("laptop ansible_connection=local\nn1 ansible_host=10.0.0.1")]
    [InlineData("[local]\nlocalhost\n127.0.0.1\n[masters]\nn1")]
    [InlineData("[deploy]\n10.0.0.9\n[deploy:vars]\nansible_connection=ansible.builtin.local\n[masters]\nn1")]
    [InlineData("[masters]\nn1 ansible_host=10.0.0.1 ansible_connection=local")]
    [InlineData("n1 ansible_host=10.0.0.1 ansible_connection=local")]
    [InlineData("n1 ansible_host=127.0.0.1 ansible_port=2222")]
    [InlineData("apiVersion: kubekey.kubesphere.io/v1\nspec:\n  hosts:\n    laptop: {connector: {type: local}}\n    n1: {}")]
    public void Parse_ControlMachine_IsSkippedUnlessItIsANode(string file) => Assert.Equal("n1", Assert.Single(HostList.Parse(file)).Name);

    [Theory]
    [InlineData("\u200en1\u00ad \u202a10.0.0.1\u202c\u200d")]
    [InlineData("„n1“, «10.0.0.1»")]
    [InlineData("```text title=hosts\nn1 10.0.0.1\n```")]
    public void Parse_CopiedFromADocument_IsTheCleanList(string list) =>
        Assert.Equal(new NewHost("n1", "10.0.0.1"), Assert.Single(HostList.Parse(list)));

    [Theory]
    [InlineData("ansible-ini", "n[1:2]", "localhost ansible_connection=local", "Line 5: the host has no SSH address.")]
    [InlineData("sealos3", "- 10.0.0.2", "\t- 10.0.0.2", "Line 4: the line is indented with a tab")]
    [InlineData("sealos3", "nodes:", "masters:", "Line 3: the same key is already in line 1.")]
    [InlineData("sealos3", "10.0.0.2", "10.0.0.256", "Line 4: the address")]
    [InlineData("sealos3", "10.9.0.0/16", "10.9.0.0", "Line 11: enter an IPv4 network")]
    [InlineData("sealos4", "apps.sealos.io", "example.org", "The file has no hosts")]
    [InlineData("k0sctl", "openSSH", "winRM", "Line 9: the host has no SSH address.")]
    [InlineData("kubekey", "n[1:2]", "n[1:3]", "Line 11: the group has a host that is not in spec.hosts.")]
    [InlineData("ansible-ini", "=ops", "={{ user }}", "Line 2: a name, address, port, user or CIDR has a variable")]
    [InlineData("ansible-ini", "'a SECRET'", "a SECRET", "Line 2: in an Ansible inventory")]
    [InlineData("ansible-ini", "n[1:2]", "m[1:2000]", "Line 5: the inventory has more than 2,000 hosts")]
    [InlineData("document", "Workers:", "user: ops", "Line 3: write the user or port after")]
    public void Parse_InvalidFile_NamesItsLine(string file, string right, string wrong, string error)
    {
        var e = Assert.Throws<InvalidInputException>(() => HostList.Parse(Files[file].Replace(right, wrong, StringComparison.Ordinal)));

        Assert.StartsWith(error, Assert.Single(e.Errors).Message.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("secret: 10.0.0.1", "secret")]
    [InlineData("password 10.0.0.1", "password")]
    [InlineData("compass: a.example.org", "compass")]
    [InlineData("web1 vault-secret:2222", "web1")]
    [InlineData("masters: 10.0.0.1", "masters")]
    [InlineData("masters:\n- web1 10.0.0.1", "web1")]
    [InlineData("1.example.org", "1.example.org")]
    [InlineData("Host,User,Note\nalpha,ops,reset password soon", "alpha")]
    [InlineData("password:\nweb1 a.example.org", "web1")]
    [InlineData("ip password name\n10.0.0.1 two words web1", "web1")]
    [InlineData("1 10.0.0.1", "1")]
    [InlineData("1、web1 10.0.0.1", "web1")]
    [InlineData("web1 10.0.0.1 # ansible_user: ops", "web1")]
    [InlineData("Name,IP,Note\nweb1,10.0.0.1,ansible_user: ops", "web1")]
    [InlineData("[a:children]\nb\n[b:children]\na\n[a]\nweb_1 ansible_host=10.0.0.1", "web-1")]
    public void Parse_LineThatLooksLikeSomethingElse_IsAHost(string text, string name) =>
        Assert.Equal(name, Assert.Single(HostList.Parse(text)).Name);

    [Fact]
    public void EveryReader_RandomPasswordsInDamagedFiles_ShowsNone()
    {
        const string Mark = "zq7x";
        string[] keys =
        [
            "passwd: ",
            "password2: ",
            "pwd: a, ip, ",
            "Password = ",
            "密码：",
            "ansible_ssh_pass=",
            "pkPasswd:",
            "--passwd ",
            "\"token\": ",
            "password:\n  ",
        ];
        var random = new Random(47);
        for (var i = 0; i < 1500; i++)
        {
            // Without the line above it, the value in a block or a column is no longer that of a key.
            var file = Files.ElementAt(random.Next(Files.Count));
            var lines = file.Value.Replace("|\n", "|\r", StringComparison.Ordinal).Split('\n').ToList();
            var first = file.Key == "table" ? 1 : 0;
            for (var damage = random.Next(4); damage > 0; damage--)
            {
                var at = random.Next(first, lines.Count);
                lines[at] = random.Next(4) switch
                {
                    0 => "",
                    1 => " " + lines[at],
                    2 => lines[at].TrimStart(),
                    _ => $"{keys[random.Next(keys.Length)]}SECRET\n{lines[at]}",
                };
            }

            var password = Mark + new string(random.GetItems<char>(first == 1 ? ".@ :#" : "..a@ :#,;'\"{}=", random.Next(3))) + Mark;
            var text = Savings[random.Next(Savings.Length)](string.Join('\n', lines)).Replace("SECRET", password, StringComparison.Ordinal);
            var shown =
                Outcome(() => HostList.ParseCluster(text).ToText())
                + Outcome(() => HostList.Separate(text, []).Refused)
                + Outcome(() => HostList.WithoutPasswords(text))
                + Outcome(() => string.Join(' ', HostChoice.Find(text, []).Unknown));

            Assert.False(shown.Contains(Mark, StringComparison.Ordinal), $"{text}\n=>\n{shown}");
        }
    }

    private static string Outcome(Func<string> read)
    {
        try
        {
            return read();
        }
        catch (InvalidInputException e)
        {
            return string.Join('\n', e.Errors.Select(x => x.Message));
        }
    }
}
