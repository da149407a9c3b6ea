using ClusterPanel.Core.Clusters;
using ClusterPanel.Infrastructure.Persistence.Rows;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace ClusterPanel.Infrastructure.Persistence.Configurations;

internal sealed class SettingSecretRowConfiguration : IEntityTypeConfiguration<SettingSecretRow>
{
    public void Configure(EntityTypeBuilder<SettingSecretRow> builder)
    {
        builder.HasKey(r => new { r.ClusterId, r.Id });
        builder.HasOne<Cluster>().WithMany().HasForeignKey(r => r.ClusterId).OnDelete(DeleteBehavior.Cascade);
    }
}
