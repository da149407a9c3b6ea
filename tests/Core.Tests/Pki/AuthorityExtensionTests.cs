using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Pki;

public sealed class AuthorityExtensionTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.UtcNow;
    private static readonly DateTimeOffset Until = DateTimeOffset.FromUnixTimeSeconds(Now.AddYears(99).ToUnixTimeSeconds());
    private static readonly RsaKeys Keys = new();

    /// <summary>Three CAs of ten years, with their keys.</summary>
    internal static FileArchive Authorities(DateTimeOffset end)
    {
        var pki = new FileArchive();
        foreach (var (name, commonName) in MasterCertificates.Authorities)
        {
            pki.Add(name, CertificateAuthority.Create(commonName, end.AddYears(-10), 10, Keys));
        }

        return pki;
    }

    [Theory]
    [InlineData("rsa:2048")]
    [InlineData("ec -pkeyopt ec_paramgen_curve:P-256")]
    public async Task Extend_CaOfOpenSsl_VerifiesWithEitherCertificateWhatTheOtherHasSigned(string key)
    {
        Tool.Require("openssl");
        using var folder = new TempFolder();
        await SucceedsAsync(
            $"openssl req -x509 -newkey {key} -nodes -subj /CN=kubernetes -days 5 -keyout ca.key -out old.crt "
                + "-addext authorityKeyIdentifier=keyid,issuer:always"
        );
        var old = new CertificateAndKey(Read("old.crt"), Read("ca.key"));
        using var before = CertificateAuthority.Open(old);
        using var after = CertificateAuthority.Open(old with { Certificate = before.Extend(Until) });
        var profile = new CertificateProfile("leaf", null, CertificateUsage.Client, []);
        folder.Write("new.crt", after.Certificate);
        folder.Write("of-old.crt", before.Issue(profile, Now.AddMinutes(1), 99, Keys).Certificate);
        folder.Write("of-new.crt", after.Issue(profile, Now.AddMinutes(1), 99, Keys).Certificate);

        await SucceedsAsync("openssl verify -CAfile old.crt of-new.crt && openssl verify -check_ss_sig -CAfile new.crt of-old.crt");
        await SucceedsAsync($"openssl verify -attime {Now.AddYears(98).ToUnixTimeSeconds()} -CAfile new.crt of-new.crt");
        Assert.Equal(Until, after.End);

        string Read(string name) => File.ReadAllText(Path.Combine(folder.Path, name));

        async Task SucceedsAsync(string script)
        {
            var result = await Tool.RunAsync("sh", "-c", $"cd {folder.Path} && {script}");
            Assert.True(result.ExitCode == 0, result.Error + result.Output);
        }
    }

    [Fact]
    public void Sign_ASecondTime_KeepsTheCertificatesOfTheFirst()
    {
        var pki = Authorities(Now.AddDays(-3));
        var first = AuthorityExtension.Sign(pki, Until);
        AuthorityExtension.Names.ToList().ForEach(name => pki[name + ".crt"] = AuthorityExtension.Update(pki[name + ".crt"], first));

        Assert.Equal(first, AuthorityExtension.Sign(pki, Until.AddDays(2)));
        Assert.All(CertificateBundle.Read(first), c => Assert.Equal(Until, c.NotAfter.ToUniversalTime()));
    }

    [Fact]
    public void Update_BundleWithAnotherCa_ReplacesOnlyTheSameKeyAndNeverGoesBack()
    {
        var pki = Authorities(Now.AddYears(1));
        var foreign = Authorities(Now.AddYears(1))["ca.crt"];
        var extended = AuthorityExtension.Sign(pki, Until);
        var longer = AuthorityExtension.Update(pki["ca.crt"], extended);

        Assert.NotEqual(pki["ca.crt"], longer);
        Assert.Equal($"# mine\n{foreign}{longer}", AuthorityExtension.Update($"# mine\n{foreign}{pki["ca.crt"]}", extended));
        Assert.Equal(longer, AuthorityExtension.Update(longer, pki["ca.crt"]));
    }

    [Fact]
    public void WhyNot_AnotherCaHasSignedIt_NamesThatOne()
    {
        using var rootKey = RSA.Create(2048);
        using var key = RSA.Create(2048);
        var request = new CertificateRequest("CN=kubernetes", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        var signer = X509SignatureGenerator.CreateForRSA(rootKey, RSASignaturePadding.Pkcs1);
        using var signed = request.Create(new("CN=Example Root"), signer, Now, Now.AddYears(1), [1]);
        var pki = Authorities(Now.AddYears(1));
        pki.Add("etcd/ca", new(signed.ExportCertificatePem(), key.ExportRSAPrivateKeyPem()));

        Assert.Matches("etcd/ca.crt was signed by CN=Example Root", AuthorityExtension.WhyNot("h1", pki)?.English);
    }

    [Theory]
    [InlineData(400, true, true)]
    [InlineData(-1, true, true)]
    [InlineData(-1, false, true)]
    [InlineData(400, false, false)]
    public void Restore_BackupIsFromBeforeTheExtensionOrExpired_GetsLongCas(int daysLeft, bool wasExtended, bool isLong)
    {
        var pki = Authorities(Now.AddDays(daysLeft));
        var stored = wasExtended ? AuthorityExtension.Update(pki["ca.crt"], AuthorityExtension.Sign(pki, Until)) : pki["ca.crt"];

        var restored = AuthoritiesOfBackup.Extend(pki, stored, 99, Now);

        Assert.All(AuthorityExtension.Names, name =>
        {
            using var authority = CertificateAuthority.Open(restored.Pair(name));
            Assert.Equal(isLong, authority.End > Now.AddYears(98));
        });
        Assert.Equal(wasExtended || !isLong, restored["ca.crt"] == stored);
    }

    [Theory]
    [InlineData("dash")]
    [InlineData("busybox")]
    public async Task Scripts_OnANode_ReplaceEveryCopyAndNothingElse(string shell)
    {
        var pki = Authorities(Now.AddYears(1));
        var extended = AuthorityExtension.Sign(pki, Until);
        var longer = AuthorityExtension.Update(pki["ca.crt"], extended);
        var foreign = pki["etcd/ca.crt"].Replace("CERTIFICATE", "OTHER", StringComparison.Ordinal);
        using var node = new Node([
            ("read", AuthorityCopies.OnNode[0].Script),
            ("replace", AuthorityCopies.OnNode[1].Script),
            ("pairs", AuthorityCopies.Pairs($"{Encoded(pki["ca.crt"])}\n{Encoded(foreign)}", extended)),
            ("old.crt", pki["ca.crt"]),
            ("new.crt", longer),
            ("old.conf", Kubeconfig(pki["ca.crt"])),
            ("new.conf", Kubeconfig(longer)),
        ]);

        await node.RunAsync(
            shell,
            $"""
            mkdir -p /etc/kubernetes/pki /root/.kube
            cd /etc/kubernetes
            install -m 644 /test/old.crt pki/ca.crt; touch -d @1000 pki/ca.crt
            install -m 600 /test/old.conf kubelet.conf; cp kubelet.conf /root/mine; ln -s /root/mine /root/.kube/config
            [ "$(sh /test/read | sort -u | wc -l)" = 2 ]
            sh /test/read | grep -qx '{Encoded(pki["ca.crt"])}'
            sh /test/replace < /test/pairs
            cmp pki/ca.crt /test/new.crt; cmp kubelet.conf /test/new.conf; cmp /root/mine /test/new.conf
            [ "$(stat -c '%a %Y' pki/ca.crt) $(stat -c %a kubelet.conf) $(ls | xargs)" = '644 1000 600 kubelet.conf pki' ]
            [ -L /root/.kube/config ]
            """
        );

        static string Encoded(string text) => Convert.ToBase64String(Encoding.ASCII.GetBytes(text));

        string Kubeconfig(string ca) =>
            $"    certificate-authority-data: {Encoded(ca)}\n    certificate-authority-data: \"{Encoded(ca)}\"\r\n"
            + $"    certificate-authority-data: {Encoded(foreign)}\n";
    }

    private sealed class Node(IEnumerable<(string Name, string Text)> files) : PrivateMachine(files);
}
